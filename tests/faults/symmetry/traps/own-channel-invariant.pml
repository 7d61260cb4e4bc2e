chan c; bit set; 
active proctype a() { chan l = [1] of { bit }; l!1; c = l; set = 1 }
active [2] proctype p() { set }
