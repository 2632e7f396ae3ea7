# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What the columns of tables are called in several languages: a `Vocabulary` for each kind of table.

A word stands in one only where it means one thing there: `Termin` is a deadline, `Datum` may be
any date. Case, accents, blanks, dots and what stands in brackets do not count: `Order No.` and
`ORDER_ID` are one column.
"""

from robot_swarm_orch.integrations.sheets.columns import Vocabulary

_LOAD = ('load pallet lpn sscc handlingunit loadcarrier ladung palette palettennummer '
         'palettennr ladungstrager chargement pale palet carga carico bancale lading paleta '
         'ladunek palete')
_NUMBERS = frozenset('n no nr num nro numer number nummer numero id code de do'.split())
_PLACES = frozenset(
    'place location position bin slot id code platz lagerplatz ort lieu emplacement ubicacion '
    'luogo ubicazione plaats locatie miejsce local'.split())
_METRES = frozenset('m in metres meters metros metri meter map pos position coordinate coord '
                    'koordinate coordonnee coordenada coordinata mm cm dm km ft'.split())

ORDERS = Vocabulary({
    'order': 'order task job auftrag auftragsnummer auftragsnr auftragsid fahrauftrag '
             'transportauftrag commande ordre orden pedido ordine opdracht opdrachtnummer '
             'ordernummer zlecenie zlecenia ordem id',
    'kind': 'kind type ordertype art typ auftragsart auftragstyp genre typedecommande tipo '
            'tipodeorden tipoordine soort ordersoort rodzaj typzlecenia tipodeordem',
    'from': 'from pick pickup pickfrom source origin von quelle quellplatz abholort startplatz '
            'vonplatz de depuis origine desde origen da prelievo van bron ophalen skad '
            'zrodlo origem',
    'to': 'to drop dropoff deliverto destination dest target nach ziel zielplatz zielort '
          'nachplatz abgabeort a vers destino destinazione naar bestemming doel do dokad cel para',
    'priority': 'priority prio prioritat prioritaet priorite prioridad priorita prioriteit '
                'priorytet prioridade',
    'deadline': 'deadline due duedate dueby dueat duetime termin frist fallig falligam falligbis '
                'faelligam faelligbis falligkeit spatestens echeance datelimite fechalimite '
                'vencimiento scadenza uiterlijk vervaldatum terminwykonania prazo datalimite '
                'vencimento',
    'load': _LOAD,
    'mass': 'mass weight masse gewicht poids masa peso massa waga',
    'robot': 'robot roboter onlyrobot nurroboter',
    'tools': 'tools tool werkzeug werkzeuge outils herramientas attrezzi gereedschap narzedzia',
    'alternates': 'alternates alternatives otherwiseto ausweichplatze ausweichplatz',
    'places': 'places inspect platze',
    'group': 'group wave gruppe welle groupe vague grupo gruppo groep golf grupa fala onda',
    'after': 'after afterorder predecessor vorganger vorgangerauftrag',
    'not before': 'notbefore earliest earlieststart fruhestens fruheststart pasavant noantesde '
                  'nonprimadi nietvoor naoantesde',
    'appointment': 'appointment verabredung rendezvous cita appuntamento afspraak',
    'repeat': 'repeat wiederholung repetition repeticion ripetizione herhaling repeticao',
    'action': 'action aktion accion azione actie akcja acao',
    'repeatable': 'repeatable wiederholbar',
    'parameters': 'parameters parameter parametres parametros parametri',
    'pick parameters': 'pickparameters',
    'drop parameters': 'dropparameters',
    'confirm': 'confirm',
    'step': 'step leg schritt etape paso passo stap krok etapa',
}, {'order': _NUMBERS, 'load': _NUMBERS, 'robot': _NUMBERS, 'step': _NUMBERS, 'from': _PLACES,
    'to': _PLACES, 'mass': frozenset({'in', 'kg'}),
    **dict.fromkeys(('deadline', 'not before', 'appointment'), frozenset({'utc', 'gmt'}))},
    'Order, From, To, Priority, Deadline')
"""Orders, one in each row; a sequence has a row for each step."""

STOCK = Vocabulary({
    'place': 'place slot bin location storage shelf platz lagerplatz stellplatz lagerfach fach '
             'emplacement ubicacion hueco ubicazione locatie plaats miejsce lokalizacja local '
             'localizacao',
    'load': _LOAD,
    'state': 'state status zustand etat statut estado stato toestand stan',
    'quantity': 'quantity qty menge anzahl stuck quantite cantidad quantita aantal ilosc '
                'quantidade qtd',
}, {'place': _NUMBERS | {'storage', 'position', 'name'}, 'load': _NUMBERS}, 'Place, Load')
"""What stands at storage places."""

_PLACE_NAMES = {
    'name': 'name place location bin slot bezeichnung platz lagerplatz stellplatz nom emplacement '
            'nombre ubicacion nome ubicazione naam locatie plaats nazwa miejsce local',
    'kind': 'kind type placetype art typ platzart genre tipo soort rodzaj',
    'x': 'x',
    'y': 'y',
    'node': 'node knoten noeud nodo knooppunt wezel',
    'heading': 'heading yaw theta orientation ausrichtung orientacion orientamento'}
_PLACE_IDLE = {'name': _NUMBERS | {'place', 'platz'}, 'x': _METRES, 'y': _METRES,
               'node': _NUMBERS | {'name'},
               'heading': frozenset('in deg degrees grad rad radians'.split())}

PLACES = Vocabulary(_PLACE_NAMES, _PLACE_IDLE, 'Name, Kind, X, Y, Node')
"""Places of a site."""

RACK_PLACES = Vocabulary({
    **_PLACE_NAMES,
    'level': 'level racklevel shelflevel tier ebene regalebene niveau nivel livello poziom',
    'height': 'height liftheight hohe hoehe hubhohe hauteur altura altezza hoogte wysokosc',
    'side': 'side seite cote lado lato zijde strona',
}, {**_PLACE_IDLE, 'level': _NUMBERS | _METRES, 'height': _METRES}, 'Name, Kind, X, Y, Height')
"""Places in racks. Only on request: in other tables, a height is often the room in a slot."""
